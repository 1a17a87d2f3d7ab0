import { ensureProgramInstalled } from '@steward/testing/find-program'

/** Installs nginx, which the reverse proxy tests start on loopback. */
ensureProgramInstalled('nginx', 'nginx')
