# Northwind's master data into Tryton 7.0, for `perennial migrate init --mapping`.
name: northwind-to-tryton
existingRows: [party_party, party_address, product_template, product_product]
tables:
  - name: customers
    from: Customers
    to: party_party
    columns:
      - { to: id, value: { newId: [{ from: CustomerID }] } }
      - { to: code, value: { concat: [{ constant: C- }, { from: CustomerID }] } }
      - { to: name, value: { from: CompanyName } }
      - { to: active, value: { constant: t } }
  - name: customer-addresses
    from: Customers
    to: party_address
    columns:
      - { to: id, value: { newId: [{ from: CustomerID }] } }
      - { to: party, value: { idOf: { table: customers, key: [{ from: CustomerID }] } } }
      - { to: party_name, value: { from: ContactName } }
      - { to: street, value: { from: Address } }
      - { to: city, value: { from: City } }
      - { to: postal_code, value: { from: PostalCode } }
      - { to: active, value: { constant: t } }
  - name: suppliers
    from: Suppliers
    to: party_party
    columns:
      - { to: id, value: { newId: [{ from: SupplierID }] } }
      - { to: code, value: { concat: [{ constant: S- }, { from: SupplierID }] } }
      - { to: name, value: { from: CompanyName } }
      - { to: active, value: { constant: t } }
  - name: supplier-addresses
    from: Suppliers
    to: party_address
    columns:
      - { to: id, value: { newId: [{ from: SupplierID }] } }
      - { to: party, value: { idOf: { table: suppliers, key: [{ from: SupplierID }] } } }
      - { to: party_name, value: { from: ContactName } }
      - { to: street, value: { from: Address } }
      - { to: city, value: { from: City } }
      - { to: postal_code, value: { from: PostalCode } }
      - { to: active, value: { constant: t } }
  - name: products
    from: Products
    to: product_template
    columns:
      - { to: id, value: { newId: [{ from: ProductID }] } }
      - { to: code, value: { concat: [{ constant: P- }, { from: ProductID }] } }
      - { to: active, value: { codes: { of: { from: Discontinued }, map: { t: f, f: t } } } }
      - { to: name, value: { from: ProductName } }
      - { to: type, value: { constant: goods } }
      - to: default_uom
        value: { targetLookup: { table: product_uom, by: [symbol], key: [{ constant: u }], value: id } }
  - name: variants
    from: Products
    to: product_product
    columns:
      - { to: id, value: { newId: [{ from: ProductID }] } }
      - { to: code, value: { concat: [{ constant: P- }, { from: ProductID }] } }
      - { to: active, value: { codes: { of: { from: Discontinued }, map: { t: f, f: t } } } }
      - { to: template, value: { idOf: { table: products, key: [{ from: ProductID }] } } }
      - { to: description, value: { from: QuantityPerUnit } }
exclude:
  - reason: History and staff stay in the archived copy
    tables: [Orders, Order Details, Shippers, Employees, EmployeeTerritories, Territories, Region]
  - reason: Set up anew in Tryton
    tables: [Categories, CustomerDemographics, CustomerCustomerDemo]
    columns: [Products.CategoryID, Products.SupplierID, Products.ReorderLevel]
  - reason: Tryton issues its own ids
    sequences: [Products.ProductID, Suppliers.SupplierID]
  - reason: Prices belong to a company, which a new installation does not have yet
    columns: [Products.UnitPrice]
  - reason: Stock is counted at the go-live
    columns: [Products.UnitsInStock, Products.UnitsOnOrder]
  - reason: Confirmed with each customer after the go-live
    columns: [Customers.ContactTitle, Customers.Region, Customers.Country, Customers.Phone, Customers.Fax]
  - reason: Confirmed with each supplier after the go-live
    columns:
      [
        Suppliers.ContactTitle,
        Suppliers.Region,
        Suppliers.Country,
        Suppliers.Phone,
        Suppliers.Fax,
        Suppliers.HomePage,
      ]
