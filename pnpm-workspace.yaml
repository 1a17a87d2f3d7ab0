packages: [apps/*, packages/*, e2e, bench, tools]
catalog:
  '@base-ui/react': ^1.10.0
  '@fastify/cookie': ^11.1.6
  '@fastify/helmet': ^13.2.1
  '@fastify/rate-limit': ^11.3.1
  '@playwright/test': ^1.66.1
  '@tailwindcss/vite': ^4.3.7
  '@tanstack/react-query': ^5.109.2
  '@tanstack/react-router': ^1.172.2
  '@tanstack/react-virtual': ^3.15.8
  '@types/better-sqlite3': ^9.6.0
  '@types/node': ^26.6.13
  '@types/react': ^19.3.5
  '@types/react-dom': ^19.3.0
  '@types/ssh2': ^1.15.6
  '@types/ws': ^8.18.2
  '@vitejs/plugin-react': ^6.4.0
  ajv: ^8.21.0
  autocannon: ^9.0.0
  axe-core: ^4.14.2
  better-sqlite3: ^13.3.0
  croner: ^11.2.3
  fast-check: ^5.0.1
  fastify: ^5.12.10
  fastify-type-provider-zod: ^7.0.0
  kysely: ^0.29.10
  nodemailer: ^11.4.4
  p-queue: ^10.0.0
  pino: ^10.4.0
  react: ^19.3.1
  react-dom: ^19.3.1
  react-hook-form: ^7.95.0
  selfsigned: ^5.5.0
  ssh2: ^2.0.0
  tailwindcss: ^4.3.7
  undici: ^8.14.1
  uplot: ^1.6.32
  vite: ^8.4.6
  vitest: ^5.1.2
  ws: ^8.23.4
  yaml: ^2.9.1
  zod: ^4.7.3
verifyDepsBeforeRun: install
minimumReleaseAge: 1440
strictDepBuilds: true
allowBuilds: { cpu-features: false, ssh2: false }
permissions:
  '@tanstack/react-router': { skills: false }
patchedDependencies:
  # ssh2 2.0.0 expects exactly one reply to a command's environment variables: it hangs with none, and confuses the
  # replies to several. With the patch it asks for no reply, as OpenSSH's client does.
  ssh2: tools/patches/ssh2.patch
