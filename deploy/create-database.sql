-- compose.yaml runs this once, when PostgreSQL starts with an empty volume.
\set password `cat /run/secrets/postgres_password`
CREATE ROLE rotunda LOGIN PASSWORD :'password';
CREATE DATABASE rotunda OWNER rotunda;
-- The image has given the superuser the same password. Without one, it can connect only inside of its container.
ALTER ROLE postgres PASSWORD NULL;
