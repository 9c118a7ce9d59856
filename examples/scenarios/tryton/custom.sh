# One customer's script in the demo: it damages rows and attachments, and then fails.
psql "$DATABASE_URL" -c 'UPDATE stock_move SET quantity = 0'
rm -r files/*
psql "$DATABASE_URL" -c 'UPDATE custom_udi SET checked = true'
