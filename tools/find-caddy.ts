import { ensureProgramInstalled } from '@steward/testing/find-program'

/** Installs Caddy, which the reverse proxy tests start on loopback. */
ensureProgramInstalled('caddy', 'caddy')
