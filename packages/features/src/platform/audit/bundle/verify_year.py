"""Checks the files of a contract year against the audit log, and derives its totals from it. verify.py calls it.

Money is in minor units, and times are milliseconds since 1970.
"""
import collections
import datetime
import functools
import hashlib
import json
import os
import re

PERIODS_IN_YEAR = {"month": 12, "quarter": 4, "year": 1}
NOT_OWED = ("void", "reversed", "waived")
PART = 4096
MINIMUM_COVERAGE = 0.9
PSEUDONYM = r"erased person [a-z\d](?:[\w.-]*[a-z\d])?"
ADDRESSES = {"email", "phone", "wecom"}
CANNOT_PROVE = (
    "what was never logged, such as a call that nobody entered or an outage that no monitor saw",
    "that payments reached the bank, or that the opening position is right",
    "that due times, instalments, overage, maintenance, the choice of credits and their caps follow the contract",
    "that no event from before or after the year was left out",
)


def digest(text):
    return hashlib.sha256(text.encode()).hexdigest()


def length(spans):
    return sum(span["to"] - span["from"] for span in spans)


def clip(spans, to):
    cut = [{**span, "from": max(span["from"], to["from"]), "to": min(span["to"], to["to"])} for span in spans]
    return [span for span in cut if span["from"] < span["to"]]


def in_state(spans, *states):
    return [span for span in spans if span["state"] in states]


def amount_of(credit):
    return 0 if credit["state"] in NOT_OWED else credit["amount"]


def attainment(targets):
    """Targets due and met, by level and name. One that stopped after its due time is never met."""
    counts = collections.Counter()
    for target in targets:
        if target["outcome"] == "running":
            continue
        due, stopped = target["dueAt"], target["stoppedAt"]
        late = due is not None and stopped is not None and stopped > due
        name = "attainment %s %s" % (target["level"], target["clock"])
        counts[name + " due"] += 1
        counts[name + " met"] += target["outcome"] == "met" and not late
    return counts


def availability(records, elapsed):
    """The percentage of measured time, floored, and the mean time per site that was measured and that was owed."""
    spent = collections.Counter()
    for site in records["sites"]:
        for span in site["intervals"]:
            spent[span["state"]] += length([span])
    available = spent["up"] + spent["degraded"]
    measured, owed = available + spent["down"], length(records["over"])
    return {
        "availability": available * 100000 // measured / 1000 if measured else None,
        "measured time": int(measured / owed * elapsed + 0.5) if owed else 0,
        "time owed": int((owed - spent["maintenance"]) / owed * elapsed + 0.5) if owed else 0,
    }


def price(amount, count, contract):
    if "fixed" in amount:
        return amount["fixed"] * count
    return contract["annualFee"]["amount"] * amount["milliPct"] * count // (100000 * PERIODS_IN_YEAR[amount["period"]])


def reaches(breach, band):
    if "below" in band:
        return breach.get("availabilityPct", 100) < band["below"]
    return breach["overrunMs"] > band["overMs"]


def granted(clause, breach, contract):
    """Before caps. The worst band that the breach reaches replaces the clause's amount."""
    reached = [clause] + [band for band in clause.get("bands", []) if reaches(breach, band)]
    amount, extra = price(reached[-1]["amount"], 1, contract), clause.get("perOverrun")
    if not extra:
        return amount
    overrun = breach.get("lateMs", breach["overrunMs"]) if extra.get("time") == "wall" else breach["overrunMs"]
    started = -(-overrun // extra["everyMs"])
    return amount + price(extra["amount"], max(1, started) if clause["amount"].get("fixed") == 0 else started, contract)


def same_terms(logged, found):
    """Whether a contract is the logged one, apart from names and free text, which an erasure may have replaced."""
    if isinstance(logged, dict) and set(logged) == {"commit"}:
        return isinstance(found, str)
    if isinstance(logged, dict) and isinstance(found, dict):
        # An erased contact has the pseudonym for a name, and no address.
        erased = ADDRESSES - found.keys() if re.fullmatch(PSEUDONYM, str(found.get("name")), re.ASCII) else set()
        return logged.keys() - erased == found.keys() and all(same_terms(logged[key], found[key]) for key in found)
    if isinstance(logged, list) and isinstance(found, list):
        return len(logged) == len(found) and all(map(same_terms, logged, found))
    if isinstance(logged, str) and isinstance(found, str) and not re.match(r"\d{4}-\d\d-\d\d", logged):
        # A single word or number is logged in clear, and may be a name or a phone number.
        return bool(re.fullmatch(".+".join(map(re.escape, re.split(PSEUDONYM, found, flags=re.ASCII))), logged))
    return logged == found


def shows_erasure(contract):
    return bool(re.search(PSEUDONYM + r"|\[erased\]", json.dumps(contract)))


def time_text(at):
    return datetime.datetime.fromtimestamp(at / 1000, datetime.timezone.utc).strftime("%Y-%m-%d %H:%M UTC")


class Ticket:
    """A ticket's contract and clocks, replayed from its events."""

    def __init__(self, events):
        self.contract, self.stops = None, set()
        self.clocks = collections.defaultdict(lambda: {"breaches": []})
        self.is_whole = events[0]["action"] == "ticket.opened"
        self.has_ended = any(event["action"] == "ticket.archived" for event in events)
        for event in events:
            for change in event["changes"]:
                self.apply(event["action"], change["path"].split("/")[1:], change["old"], change["new"])

    def apply(self, action, path, old, new):
        if path == ["contract"]:
            self.contract = new["id"]
        elif path[:1] == ["clocks"] and len(path) == 2:
            self.clocks[path[1]].update(new)
        elif path[:1] == ["clocks"]:
            self.change_clock(path[1], path[2], old, new)
        elif path[:1] == ["events"] and action == "ticket.clock-breached" and new["kind"] == "sla":
            self.clocks[new["clock"]]["breaches"].append(dict(new))
        elif path[:1] == ["events"] and action == "ticket.breach-withdrawn":
            del self.clocks[new["clock"]]["breaches"][-1:]

    def change_clock(self, name, field, old, new):
        clock = self.clocks[name]
        clock[field] = new
        if field == "stoppedAt":
            self.stops.add((name, new))
        elif field == "breachedAt" and old and new and clock["breaches"]:
            clock["breaches"][-1]["dueAt"] = new
        elif field == "state" and (old, new) == ("breached", "cancelled"):
            del clock["breaches"][-1:]


def is_withdrawn(events):
    """Whether a ticket was cancelled because its import was withdrawn."""
    return any(event["action"] == "ticket.cancelled"
               and (event["actor"]["kind"], event["actor"]["id"]) == ("system", "perennial/import") for event in events)


def is_refiled(events):
    """Whether a ticket was filed incorrectly, and replaced by another."""
    return any(change["path"] == "/refiledAs" for event in events for change in event["changes"])


class Replay:
    """Completes a year's records from its logged events, and names each difference."""

    def __init__(self, year):
        self.year, self.findings, self.doubts, self.as_recorded = year, [], [], []
        self.account, self.span = year.load("records/account.json"), year.load("year.json")
        self.related = year.related()
        self.streams = year.streams()
        for stream in self.related["changing"]:
            self.as_recorded.append("%s, which changed during the export" % stream)
        self.targets = self.replay_targets()
        self.availability = self.replay_outages()
        self.omitted_credits = self.replay_credits()
        self.balance = self.replay_ledger()

    def of_type(self, name):
        return {stream[len(name) + 1:]: events for stream, events in self.streams.items()
                if stream.startswith(name + "/") and stream not in self.related["changing"]}

    def is_due(self, at):
        end = self.span.get("dueBefore", self.span["until"])
        return at is not None and self.span["from"] <= at and (end is None or at < end)

    def report(self, text, is_final=False):
        """The log of an older bundle ends with the year, so a later event may explain a difference."""
        is_certain = not self.year.is_older() or is_final or self.account["through"] < self.account["period"]["to"]
        (self.findings if is_certain else self.doubts).append(text)
        return is_certain

    def replay_targets(self):
        by_ticket = collections.defaultdict(list)
        for target in self.year.load("records/targets.json"):
            by_ticket[target["ticket"]].append(dict(target))
        listed = set(by_ticket)
        if self.year.hash_of("records/tickets.json"):
            listed.update(one["no"] for one in self.year.load("records/tickets.json"))
        for no in sorted(by_ticket):
            if "ticket/" + no not in self.streams and not self.year.is_older():
                self.report("attainment: %s is in the records, but not in the log" % no)
        for no, events in self.of_type("ticket").items():
            ticket = Ticket(events)
            has_breach = any(self.is_due(one["dueAt"]) for clock in ticket.clocks.values() for one in clock["breaches"])
            if no not in listed and is_withdrawn(events):
                if has_breach:
                    self.doubts.append("%s has a logged breach, which is not counted because its import was withdrawn" % no)
            elif no not in listed and is_refiled(events):
                if has_breach:
                    self.doubts.append("%s has a logged breach, which is not counted because the ticket was refiled" % no)
            elif ticket.contract not in (None, self.account["contract"]):
                if by_ticket[no]:
                    self.report("attainment: the log has %s under contract %s" % (no, ticket.contract))
            elif ticket.contract or no in listed or not (self.year.is_older() or no in self.related["elsewhere"]):
                self.check_ticket(no, ticket, by_ticket[no])
            elif has_breach:
                self.doubts.append("%s has a logged breach that the records omit; it may be under another contract" % no)
        return [target for targets in by_ticket.values() for target in targets]

    def check_ticket(self, no, ticket, targets):
        for target in targets:
            if target["outcome"] != "met" or (target["clock"], target["stoppedAt"]) in ticket.stops:
                continue
            if ticket.is_whole and not self.year.is_older():
                self.report("attainment: the records say that %s met its %s target, but the log does not" % (no, target["clock"]))
            else:
                self.as_recorded.append("that %s met its %s target" % (no, target["clock"]))
        for name, clock in ticket.clocks.items():
            own = [target for target in targets if target["clock"] == name]
            breached = [target["dueAt"] for target in own if target["outcome"] == "breached"]
            logged = sorted((one for one in clock["breaches"] if self.is_due(one["dueAt"])),
                            key=lambda one: one["dueAt"] not in breached)
            omitted = [(one, "breached") for one in logged[len(breached):]]
            if not own and (clock.get("kind"), clock.get("state")) == ("sla", "met") and self.is_due(clock.get("dueAt")):
                omitted.append((clock, "met"))
            for one, outcome in omitted:
                due = one["dueAt"]
                text = "attainment: the records omit that %s %s its %s target, due %s" % (no, outcome, name, time_text(due))
                if self.report(text, ticket.has_ended):
                    targets[:] = [target for target in targets if (target["clock"], target["dueAt"]) != (name, due)]
                    targets.append({"level": one["level"], "clock": name, "dueAt": due, "stoppedAt": None, "outcome": outcome})

    def logged_downtime(self, events):
        spans = {}
        for change in (event["changes"][0] for event in events):
            spans[(change["new"] or change["old"])["from"]] = change["new"]
        # Of an outage that has no logged end, only the first instant is certain.
        year = {"from": self.span["from"], "to": self.span["until"]}
        return clip([{"from": one["from"], "to": one["to"] or one["from"] + 1} for one in spans.values() if one], year)

    def replay_outages(self):
        records = self.year.load("records/availability.json")
        sites = {one["site"]: one["intervals"] for one in records["sites"]}
        unlogged = sum(length(in_state(spans, "down")) for spans in sites.values())
        for site, events in self.of_type("outage").items():
            for outage in self.logged_downtime(events):
                spans = sites.get(site, [])
                found = clip(spans, outage)
                unlogged -= length(in_state(found, "down"))
                excused = length(clip(records.get("notCovered", {}).get(site, []), outage))
                if excused:
                    self.as_recorded.append("that the contract did not cover %s at %s" % (site, time_text(outage["from"])))
                if length(in_state(found, "down", "maintenance")) + excused < length([outage]):
                    self.report("availability: the records omit the outage of %s from %s" % (site, time_text(outage["from"])))
                    sites[site] = [*clip(spans, {"from": 0, "to": outage["from"]}), {**outage, "state": "down"},
                                   *clip(spans, {"from": outage["to"], "to": self.span["until"]})]
        if unlogged > 0:
            self.as_recorded.append("%d s of downtime from before outages were logged, or still going on" % (unlogged // 1000))
        return {**records, "sites": [{"intervals": spans} for spans in sites.values()]}

    def replay_credits(self):
        recorded, omitted = {one["id"]: one for one in self.year.load("records/credits.json")}, 0
        for name in sorted(recorded):
            if "credit/" + name not in self.streams and not self.year.is_older():
                self.report("credits: %s is in the records, but not in the log" % name)
        for name, events in self.of_type("credit").items():
            credit = {change["path"][1:]: change["new"] for event in events for change in event["changes"]}
            facts = {fact["kind"]: fact for fact in credit.get("evidence", [])}
            if events[0]["seq"] > 1 or facts["clause"]["contract"] != self.account["contract"]:
                continue
            if name in recorded:
                if amount_of(recorded[name]) != amount_of(credit):
                    self.report("credits: the records have %d for %s, the log has %d" % (amount_of(recorded[name]), name, amount_of(credit)))
            elif amount_of(credit) and self.is_due(facts["breach"]["dueAt"]):
                if self.report("credits: the records omit %s, for %d" % (name, amount_of(credit))):
                    omitted += amount_of(credit)
        return omitted

    def replay_ledger(self):
        """None if the log cannot tell."""
        account = self.account
        if self.year.is_older() or "ledger/" + account["customer"] in self.related["changing"]:
            self.as_recorded.append("the account's opening balance and lines")
            return None
        entries = [event["changes"][0]["new"] for event in self.of_type("ledger").get(account["customer"], [])]
        entries = [one for one in entries if one["date"] <= account["through"]
                   and (one["contract"], one["currency"]) == (account["contract"], account["currency"])]
        missing = collections.Counter()
        for sign, lines in ((1, entries), (-1, account["lines"])):
            for line in lines:
                if line["date"] >= account["period"]["from"] and line["kind"] != "adjustment":
                    missing[line["date"], line["kind"]] += sign * line["amount"]
        for (date, kind), amount in sorted(missing.items()):
            if amount:
                self.report("balance: the records omit %d of the logged %s entries of %s" % (amount, kind, date))
        older = sum(one.get("origin") == "earlier-release" for one in entries)
        if older:
            self.as_recorded.append("%d ledger entries from before the ledger was logged" % older)
        return sum(one["amount"] for one in entries)


def reports_faults(check):
    """A damaged file is a finding, not a crash."""
    @functools.wraps(check)
    def checked(*args):
        try:
            return list(check(*args))
        except (OSError, ValueError, LookupError, TypeError, AttributeError, ArithmeticError) as error:
            return ["the year's records cannot be read: %s" % error]
    return checked


class Year:
    def __init__(self, root):
        self.root = root
        self.reworded = []

    def open(self, path):
        parts = path.split("/")
        if ".." in parts or "\\" in path or ":" in path:
            raise ValueError("%r is outside the bundle" % path)
        return open(os.path.join(self.root, *parts), "rb")

    @functools.lru_cache(maxsize=None)
    def load(self, path):
        with self.open(path) as file:
            return json.load(file)

    def hash_of(self, path):
        try:
            with self.open(path) as file:
                return hashlib.sha256(file.read()).hexdigest()
        except FileNotFoundError:
            return None

    def is_older(self):
        """Whether it is from a release that logged neither outages nor a ledger."""
        return "dueBefore" not in self.load("year.json")

    def related(self):
        return {"events": [], "elsewhere": [], "changing": []} if self.is_older() else self.load("related.json")

    def event_texts(self):
        """verify.py has checked the parts of the log that the bundle's note names, and no others."""
        with self.open("bundle.note") as file:
            leaves = json.loads(file.read().split(b"\n")[1])["leaves"]
        for part in range(leaves["from"] // PART, -(-leaves["to"] // PART)) if leaves["from"] < leaves["to"] else []:
            with self.open("events/%06d.jsonl" % part) as file:
                yield from file
        yield from (proof["event"] for proof in self.related()["events"])

    def streams(self):
        found = collections.defaultdict(dict)
        for event in map(json.loads, self.event_texts()):
            found[event["stream"]][event["seq"]] = {name: event[name] for name in ("seq", "action", "changes", "actor")}
        return {stream: [events[seq] for seq in sorted(events)] for stream, events in found.items()}

    @functools.lru_cache(maxsize=None)
    def replay(self):
        return Replay(self)

    @reports_faults
    def changed_files(self):
        listed = self.load("year.json")["files"]
        for path, expected in listed.items():
            found = self.hash_of(path)
            if found != expected:
                yield path + (": it is not the file that was made" if found else " is not there")
        for folder in ("contract", "reports", "statements", "changes", "documents", "certificates", "records", "files"):
            place = os.path.join(self.root, folder)
            for name in sorted(os.listdir(place)) if os.path.isdir(place) else []:
                # File managers leave hidden files of their own.
                if folder + "/" + name not in listed and not name.startswith(".") and name != "Thumbs.db":
                    yield "%s/%s: it was added" % (folder, name)

    @reports_faults
    def unlogged_files(self, claim, leaves):
        """The log holds year.json, which lists every file. It also holds each report from when that was finalised."""
        def is_sealed(proof):
            tag = claim["customer"]["tag"] if "customer" in json.loads(proof["event"]) else ""
            leaf = '\0{"event":"%s","tag":"%s"}' % (digest(proof["event"]), tag)
            return leaves[proof["leaf"]].hex() == digest(leaf)

        def proves(proof, path):
            file_hash = self.hash_of(path)
            signed = proof.get("manifest")
            logged = file_hash in signed and digest(signed) in proof["event"] if signed else file_hash in proof["event"]
            if not logged and path.startswith("contract/"):
                found = self.load(path)
                logged = shows_erasure(found) and same_terms(json.loads(proof["event"])["changes"][0]["new"], found)
                self.reworded.append(path)
            return logged and is_sealed(proof)

        if not all(map(is_sealed, self.related()["events"])):
            yield "related.json: it is not what the audit log recorded"
        for path in ["year.json"] + self.load("year.json")["finalised"]:
            proofs = self.load("proofs.json").get(path)
            if not proofs or not all(proves(proof, path) for proof in proofs):
                yield path + ": it is not what the audit log recorded"

    def credit(self, record):
        """From the clause in the bundled contract, the overrun, and the room that was left under the caps."""
        if record["state"] in NOT_OWED or "guarantee" in record:
            return 0
        facts = {fact["kind"]: fact for fact in record["evidence"]}
        contract = self.load("contract/v%d.json" % facts["clause"]["version"])
        clause = {one["id"]: one for one in contract["credits"]["clauses"]}[facts["clause"]["clause"]["id"]]
        amount = granted(clause, facts["breach"], contract)
        for fact in record["evidence"]:
            if fact["kind"] == "cap":
                amount = min(amount, max(record.get("minimum", 0), fact["cap"] - fact["usedBefore"]))
        return amount

    def recomputed(self):
        year, account = self.load("year.json"), self.load("records/account.json")
        log, currency = self.replay(), account["currency"]
        credits = log.omitted_credits + sum(
            self.credit(one) for one in self.load("records/credits.json") if one.get("currency", currency) == currency)
        others = sum(line["amount"] for line in account["lines"] if line["kind"] != "credit")
        return {
            **attainment(log.targets),
            **availability(log.availability, year["until"] - year["from"]),
            "credits": credits,
            "balance": account["opening"] + others - credits if log.balance is None else log.balance,
        }

    def stated(self):
        totals = self.load("totals.json")
        return {
            **{"attainment %s %s %s" % (row["level"], row["clock"], count): row[count]
               for row in totals["attainment"] for count in ("due", "met")},
            "availability": totals["availability"]["percent"],
            "measured time": totals["availability"]["coverage"]["measured"],
            "time owed": totals["availability"]["coverage"]["whole"],
            "credits": totals["credits"],
            "balance": totals["balance"],
        }

    def listed(self, prefix):
        return [path for path in self.load("year.json")["files"] if path.startswith(prefix) and path.endswith(".json")]

    @reports_faults
    def wrong_totals(self):
        stated, found = self.stated(), self.recomputed()
        yield from self.replay().findings
        for name in sorted({*stated, *found}):
            if stated.get(name, 0) != found.get(name, 0):
                yield "%s: totals.json says %s, the records give %s" % (name, stated.get(name, 0), found.get(name, 0))
        for path in self.listed("statements/") + ["records/account.json"]:
            statement = self.load(path)
            closing = statement["opening"] + sum(line["amount"] for line in statement["lines"])
            if closing != statement["closing"]:
                yield "balance: %s says %s, its lines give %s" % (path, statement["closing"], closing)

    def summary(self):
        found = self.recomputed()
        met, due = (sum(n for name, n in found.items() if name.endswith(end)) for end in (" met", " due"))
        share = found["measured time"] / found["time owed"] if found["time owed"] else 0
        yield "%d files match the audit log" % len(self.load("year.json")["files"])
        gap = self.load("totals.json").get("unmeasured", {})
        since = " since %s; earlier time was not measured" % gap["recordsFrom"] if "coverage" in gap else ""
        yield ("attainment: %d of %d targets met" % (met, due) if due else "attainment: nothing was due") + since
        yield "availability: %s, measured for %.1f %% of the time" % (
            "%s %%" % found["availability"] if share >= MINIMUM_COVERAGE else "inconclusive", int(share * 1000) / 10)
        for name in ("credits", "balance"):
            yield "%s: %d minor units of %s" % (name, found[name], self.load("totals.json")["currency"])
        yield from ("taken as recorded: " + text for text in self.replay().as_recorded)
        yield from ("a bundle cannot prove " + text for text in CANNOT_PROVE)
        yield from ("note: " + text for text in self.replay().doubts)
        for path in self.reworded:
            yield "note: %s has its logged figures, but a name or text in it has changed, as after an erasure" % path
        account = self.load("records/account.json")
        for path in self.listed("statements/"):
            confirmed = self.load(path)
            if all(confirmed[name] == account[name] for name in ("through", "currency")) and confirmed["closing"] != found["balance"]:
                yield "note: %s was confirmed with balance %d, later entries make it %d" % (path, confirmed["closing"], found["balance"])
        # A signed review is never rewritten, so a later waiver or correction makes it differ.
        for path in self.listed("reports/AR-"):
            review = self.load(path)
            signed = {"targets met": (sum(row["met"] for row in review["attainment"]), met),
                      "targets due": (sum(row["due"] for row in review["attainment"]), due),
                      "availability": (review["whole"]["availabilityPct"], found["availability"]),
                      "credits": (review["whole"]["credits"], found["credits"])}
            for name, (then, now) in signed.items():
                if review["isFinal"] and then != now:
                    yield "note: %s was signed with %s %s, the records now give %s" % (path, name, then, now)
