create table orders (item varchar(20));
