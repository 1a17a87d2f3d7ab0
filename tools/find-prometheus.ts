import { ensureProgramInstalled } from '@steward/testing/find-program'

/** Installs Prometheus and promtool for the metrics tests. */
ensureProgramInstalled('prometheus', 'prometheus')
