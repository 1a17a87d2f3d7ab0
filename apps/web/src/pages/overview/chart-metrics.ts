import { ruleTraitsOf, type RuleTraits } from '@steward/contracts'

/** The keys of PVE's readings. Without `of`, the value is a fraction already. */
type Measure = { name: 'filledOf' | 'chartCpu' | 'memoryUsed' | 'chartIo' | 'chartRoot'; key: string; of?: string }

const measures: Record<NonNullable<RuleTraits['metric']>, Measure> = {
  storage: { name: 'filledOf', key: 'used', of: 'total' },
  cpu: { name: 'chartCpu', key: 'cpu' },
  memory: { name: 'memoryUsed', key: 'memused', of: 'memtotal' },
  iowait: { name: 'chartIo', key: 'iowait' },
  root: { name: 'chartRoot', key: 'rootused', of: 'roottotal' },
  'container-memory': { name: 'memoryUsed', key: 'mem', of: 'maxmem' },
  'container-disk': { name: 'chartRoot', key: 'disk', of: 'maxdisk' },
}

/** The metric that a rule evaluates, if it has one. */
export function chartMetricOf(rule: string): Measure | undefined {
  const { metric } = ruleTraitsOf(rule)
  return metric && measures[metric]
}
