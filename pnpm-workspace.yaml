packages: [apps/*, packages/*, e2e, bench, tools]
catalog:
  '@base-ui/react': ^1.9.0
  '@fastify/cookie': ^11.1.5
  '@fastify/helmet': ^13.2.0
  '@fastify/rate-limit': ^11.2.0
  '@playwright/test': ^1.65.0
  '@tailwindcss/vite': ^4.3.5
  '@tanstack/react-query': ^5.107.0
  '@tanstack/react-router': ^1.170.0
  '@tanstack/react-virtual': ^3.14.0
  '@types/better-sqlite3': ^7.6.13
  '@types/node': ^24
  '@types/nodemailer': ^8.0.2
  '@types/react': ^19
  '@types/react-dom': ^19
  '@types/ssh2': ^1.15.5
  '@types/ws': ^8.18.0
  '@vitejs/plugin-react': ^6.3.0
  ajv: ^8.20.0
  autocannon: ^9.0.0
  axe-core: ^4.14.0
  better-sqlite3: ^13.2.0
  croner: ^11.2.0
  fast-check: ^4.10.0
  fastify: ^5.12.0
  fastify-type-provider-zod: ^7.0.0
  i18next: ^27.1.0
  kysely: ^0.29.9
  nodemailer: ^10.6.7
  p-queue: ^10.0.0
  pino: ^10.4.0
  react: ^19.2.0
  react-dom: ^19.2.0
  react-hook-form: ^7.92.0
  selfsigned: ^5.5.0
  ssh2: ^2.0.0
  tailwindcss: ^4.3.5
  undici: ^8.12.0
  uplot: ^1.6.32
  vite: ^8.3.0
  vitest: ^5.1.0
  ws: ^8.23.0
  yaml: ^2.8.0
  zod: ^4.6.0
verifyDepsBeforeRun: install
minimumReleaseAge: 1440
nodeVersion: 24.21.0
strictDepBuilds: true
allowBuilds: { cpu-features: false, ssh2: false }
permissions:
  '@tanstack/react-router': { skills: false }
patchedDependencies:
  # ssh2 2.0.0 expects exactly one reply to a command's environment variables: it hangs with none, and confuses the
  # replies to several. With the patch it asks for no reply, as OpenSSH's client does.
  ssh2: tools/patches/ssh2.patch
