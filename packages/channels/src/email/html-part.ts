/** The HTML form of a text mail. It has no images, and links only to our own pages: the rest may be a user's text. */

const escaped = (text: string): string => text.replace(/[&<>"']/g, (c) => `&#${c.charCodeAt(0)};`);

const lineHtml = (line: string, origins: readonly string[]): string =>
  line
    .split(/(https?:\/\/[\w./:?=&%#~+@-]*[\w/=-])/)
    .map((piece, i) =>
      i % 2 === 1 && origins.includes(URL.parse(piece)?.origin ?? '')
        ? `<a href="${escaped(piece)}" style="color:#1d5fbf">${escaped(piece)}</a>`
        : escaped(piece).replace(/^ +| {2,}/g, (spaces) => '&nbsp;'.repeat(spaces.length)),
    )
    .join('');

const font = "font:15px/1.6 -apple-system,'Segoe UI','PingFang SC','Microsoft YaHei',sans-serif";

export const htmlPart = (
  mail: { vendor: string; subject: string; text: string; locale: string },
  origins: readonly string[],
): string =>
  [
    `<!doctype html><html lang="${mail.locale}"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width"></head>`,
    `<body><div style="max-width:640px;${font};color:#1f2328;background:#fff;overflow-wrap:anywhere">`,
    `<p style="margin:0;color:#59636e;font-size:13px">${escaped(mail.vendor)}</p>`,
    `<p style="margin:0 0 16px;padding:4px 0 12px;border-bottom:1px solid #d8dde3;font-size:17px;font-weight:600">${escaped(mail.subject)}</p>`,
    ...mail.text
      .trim()
      .split(/\n{2,}/)
      .map((paragraph) => paragraph.split('\n').map((line) => lineHtml(line, origins)))
      .map((lines) => `<p style="margin:0 0 14px">${lines.join('<br>')}</p>`),
    '</div></body></html>',
  ].join('\n');
