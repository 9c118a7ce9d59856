"""Checks the files of a contract year against the audit log, and recomputes its totals. verify.py calls it.

Money is in minor units, and times are milliseconds since 1970.
"""
import collections
import functools
import hashlib
import json
import os

PERIODS_IN_YEAR = {"month": 12, "quarter": 4, "year": 1}
NOT_OWED = ("void", "reversed", "waived")
MINIMUM_COVERAGE = 0.9


def digest(text):
    return hashlib.sha256(text.encode()).hexdigest()


def length(spans):
    return sum(span["to"] - span["from"] for span in spans)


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


def same_terms(logged, found):
    """Whether a contract is the logged one, apart from names and free text, which an erasure may have replaced."""
    if isinstance(logged, dict) and set(logged) == {"commit"}:
        return isinstance(found, str)
    if isinstance(logged, dict) and isinstance(found, dict):
        return logged.keys() == found.keys() and all(same_terms(logged[key], found[key]) for key in logged)
    if isinstance(logged, list) and isinstance(found, list):
        return len(logged) == len(found) and all(map(same_terms, logged, found))
    return logged == found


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
        def proves(proof, path):
            file_hash = self.hash_of(path)
            tag = claim["customer"]["tag"] if "customer" in json.loads(proof["event"]) else ""
            leaf = '\0{"event":"%s","tag":"%s"}' % (digest(proof["event"]), tag)
            signed = proof.get("manifest")
            logged = file_hash in signed and digest(signed) in proof["event"] if signed else file_hash in proof["event"]
            if not logged and path.startswith("contract/"):
                logged = same_terms(json.loads(proof["event"])["changes"][0]["new"], self.load(path))
                self.reworded.append(path)
            return logged and leaves[proof["leaf"]].hex() == digest(leaf)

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
        amount = price(clause["amount"], 1, contract)
        if "perOverrun" in clause:
            started = -(-facts["breach"]["overrunMs"] // clause["perOverrun"]["everyMs"])
            amount += price(clause["perOverrun"]["amount"], started, contract)
        for fact in record["evidence"]:
            if fact["kind"] == "cap":
                amount = min(amount, max(record.get("minimum", 0), fact["cap"] - fact["usedBefore"]))
        return amount

    def recomputed(self):
        year, account = self.load("year.json"), self.load("records/account.json")
        credits = sum(map(self.credit, self.load("records/credits.json")))
        others = sum(line["amount"] for line in account["lines"] if line["kind"] != "credit")
        return {
            **attainment(self.load("records/targets.json")),
            **availability(self.load("records/availability.json"), year["until"] - year["from"]),
            "credits": credits,
            "balance": account["opening"] + others - credits,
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
        yield "attainment: %d of %d targets met" % (met, due) if due else "attainment: nothing was due"
        yield "availability: %s, measured for %.1f %% of the time" % (
            "%s %%" % found["availability"] if share >= MINIMUM_COVERAGE else "inconclusive", int(share * 1000) / 10)
        for name in ("credits", "balance"):
            yield "%s: %d minor units of %s" % (name, found[name], self.load("totals.json")["currency"])
        for path in self.reworded:
            yield "note: %s has its logged figures, but a name or text in it has changed, as after an erasure" % path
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
