"""Fills a new Tryton database with a company, two lots, their stock moves and an attachment."""
import datetime
import sys
from decimal import Decimal

from proteus import Model, config

session = config.set_trytond(sys.argv[1])


def create(model, **values):
    record = Model.get(model)(**values)
    record.save()
    return record


def find(model, field, value):
    return Model.get(model).find([(field, '=', value)])[0]


currency = create('currency.currency', name='Yuan', code='CNY', symbol='¥')
company = create('company.company', party=create('party.party', name='康达医疗'), currency=currency)
admin = find('res.user', 'login', 'admin')
admin.companies.append(company)
admin.company = Model.get('company.company')(company.id)
admin.save()
session._context = Model.get('res.user').get_preferences(True, {})

unit = find('product.uom', 'name', 'Unit')
supplier, storage, customer = (find('stock.location', 'code', code) for code in ('SUP', 'STO', 'CUS'))
moves = []
for name in ('Catheter', '注射器'):
    product = create('product.template', name=name, type='goods', default_uom=unit).products[0]
    lot = create('stock.lot', number=f'L-{product.id}', product=product)
    for i in range(6):
        day = datetime.date.today() - datetime.timedelta(days=100 - 15 * i)
        source, destination, quantity = (supplier, storage, 100) if i < 2 else (storage, customer, 10)
        moves.append({
            'product': product.id, 'unit': unit.id, 'lot': lot.id, 'quantity': quantity,
            'from_location': source.id, 'to_location': destination.id,
            'company': company.id, 'unit_price': Decimal(5), 'currency': currency.id,
            'planned_date': day - datetime.timedelta(days=2 if i == 3 else 0), 'effective_date': day,
        })
Move = Model.get('stock.move')._proxy
Move.do(Move.create(moves, session.context), dict(session.context, _skip_warnings=True))
create('ir.attachment', name='certificate.txt', resource=lot, data=b'certificate.txt')
