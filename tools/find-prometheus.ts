import { getProgram } from '@steward/testing/find-program'

/** Installs Prometheus and promtool for the metrics tests. */
getProgram('prometheus', 'prometheus')
