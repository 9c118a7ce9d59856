export const items =
  'CREATE TABLE item (id int AUTO_INCREMENT PRIMARY KEY, code varchar(9) NOT NULL UNIQUE, name varchar(20))';
export const someItems = "INSERT INTO item VALUES (1, 'a', 'one'), (2, 'b', 'two'), (3, 'c', 'three')";
export const lines = (
  action: string,
) => `CREATE TABLE line (id int PRIMARY KEY, item int, FOREIGN KEY (item) REFERENCES item (id) ${action});
  CREATE TABLE lot (id int PRIMARY KEY, line int, FOREIGN KEY (line) REFERENCES line (id) ${action})`;
export const someLines =
  'INSERT INTO line VALUES (1, 1), (2, 1), (3, 2), (4, 3); INSERT INTO lot VALUES (1, 1), (2, 2), (3, 3), (4, 4)';
