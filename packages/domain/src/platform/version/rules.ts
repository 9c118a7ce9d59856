/** The ETag of a record that does not exist. As If-Match, it lets a request create the record but not replace it. */
export const absentEtag = '"0"';
