/** The keys of PVE's readings. Without `of`, the value is a fraction already. */
type Measure = { name: 'filledOf' | 'chartCpu' | 'memoryUsed' | 'chartIo' | 'chartRoot'; key: string; of?: string }

const cpu: Measure = { name: 'chartCpu', key: 'cpu' }
const memory: Measure = { name: 'memoryUsed', key: 'memused', of: 'memtotal' }
const fill: Measure = { name: 'filledOf', key: 'used', of: 'total' }

/** The metric that each rule evaluates, by rule id. */
export const chartMetricByRule: Readonly<Record<string, Measure>> = {
  'storage-filling': fill,
  'storage-full-soon': fill,
  'node-cpu-high': cpu,
  'node-memory-high': memory,
  'node-swap-heavy': memory,
  'node-memory-overcommitted': memory,
  'node-iowait-high': { name: 'chartIo', key: 'iowait' },
  'node-root-filling': { name: 'chartRoot', key: 'rootused', of: 'roottotal' },
  'container-memory-full': { name: 'memoryUsed', key: 'mem', of: 'maxmem' },
  'container-disk-full': { name: 'chartRoot', key: 'disk', of: 'maxdisk' },
}
