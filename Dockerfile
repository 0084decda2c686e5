# .ci/image runs these steps without Docker. It knows only the instructions and options that are used here.

FROM node:26-trixie-slim AS build
WORKDIR /source
COPY . .
RUN deploy/build.sh /opt/rotunda

FROM node:26-trixie-slim
# `rotunda backup` and `rotunda restore` need pg_dump and pg_restore, in the version of the server in compose.yaml.
# PDF files need the fonts for names in scripts such as Chinese, Korean, Thai and Amharic.
RUN apt-get update \
 && apt-get install --yes --no-install-recommends postgresql-client-17 fonts-noto-core fonts-noto-cjk \
 && rm -rf /var/lib/apt/lists/*
COPY --from=build /opt/rotunda /opt/rotunda
# New volumes get the owner and the mode of these folders.
RUN ln -s /opt/rotunda/scripts/rotunda.mjs /usr/local/bin/rotunda \
 && install -d -o node -g node -m 700 /var/lib/rotunda/keys /var/lib/rotunda/ballots /var/lib/rotunda/backups
ENV NODE_ENV=production HOST=0.0.0.0 PORT=4000 KEY_DIR=/var/lib/rotunda/keys
WORKDIR /var/lib/rotunda
# The user "node". Kubernetes accepts only a number as proof that it is not root.
USER 1000:1000
EXPOSE 4000
HEALTHCHECK --interval=10s --timeout=5s --start-period=60s \
  CMD ["node", "--no-use-env-proxy", "-e", "fetch(`http://127.0.0.1:${process.env.PORT}/readyz`).then(({ ok }) => process.exit(ok ? 0 : 1))"]
ENTRYPOINT ["rotunda"]
CMD ["start"]
