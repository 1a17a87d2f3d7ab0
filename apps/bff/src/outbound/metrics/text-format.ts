export type MetricLabels = Readonly<Record<string, string>>
/** An unknown value (null) has no sample, because a zero would be wrong. */
export type MetricSample = readonly [MetricLabels, number | null]
export type Metric = {
  readonly name: string
  readonly help: string
  readonly samples: Iterable<MetricSample>
  readonly kind?: 'gauge' | 'counter'
}

/** The chunk size: large enough to send cheaply, small enough to be collected in V8's young generation. */
const pieceLength = 32 * 1024

/** Serialises metrics in Prometheus' text format 0.0.4, in chunks: 20,000 guests produce 350,000 lines. */
export function* serializeMetrics(metrics: readonly Metric[]): Generator<string> {
  let text = ''
  for (const { name, help, samples, kind = 'gauge' } of metrics) {
    text += `# HELP ${name} ${help}\n# TYPE ${name} ${kind}\n`
    for (const [labels, value] of samples) {
      if (value !== null) text += `${name}${inBraces(labels)} ${value}\n`
      if (text.length < pieceLength) continue
      yield text
      text = ''
    }
    text += '\n'
  }
  yield text
}

/** Generates samples lazily, so that those of all guests are never in memory at once. */
export const lazySamples = <Row>(
  rows: readonly Row[],
  sampleOf: (row: Row) => MetricSample,
): Iterable<MetricSample> => ({
  *[Symbol.iterator]() {
    for (const row of rows) yield sampleOf(row)
  },
})

function inBraces(labels: MetricLabels): string {
  let serialized = ''
  for (const name in labels) serialized += `${serialized === '' ? '{' : ','}${name}="${escaped(labels[name] ?? '')}"`
  return serialized === '' ? '' : `${serialized}}`
}

const escaped = (text: string) =>
  /["\\\n]/.test(text) ? text.replaceAll('\\', '\\\\').replaceAll('"', '\\"').replaceAll('\n', '\\n') : text

/** A state in the form of prometheus-pve-exporter: one sample per possible value, 1 for the current one. */
export const stateSetSamples = (
  labels: MetricLabels,
  name: string,
  states: readonly string[],
  now: string,
): MetricSample[] => [...new Set([...states, now])].map((word) => [{ ...labels, [name]: word }, word === now ? 1 : 0])
