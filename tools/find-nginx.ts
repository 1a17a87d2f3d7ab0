import { getProgram } from '@steward/testing/find-program'

/** Installs nginx, which the reverse proxy tests start on loopback. */
getProgram('nginx', 'nginx')
