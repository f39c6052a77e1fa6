create table club(id int primary key, likes int);
insert into club values (1, 0), (2, 0), (3, 0), (4, 0), (5, 0);
