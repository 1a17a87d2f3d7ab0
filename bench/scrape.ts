import type { Simulator } from '@steward/testing/start-simulator'
import type { RunningSteward } from './steward-process.ts'

type Target = { steward: RunningSteward; simulator: Simulator; cluster?: string; encoding?: 'gzip' | 'identity' }

/** Reads the metrics as Prometheus does, with a token and without a page. */
export async function scrapeMetrics({
  steward,
  simulator,
  cluster = 'cluster',
  encoding = 'gzip',
}: Target): Promise<Buffer> {
  const response = await fetch(`${steward.url}/api/clusters/${cluster}/metrics`, {
    headers: { authorization: `PVEAPIToken=${simulator.readingToken}`, 'accept-encoding': encoding },
  })
  if (!response.ok) throw new Error(`metrics: ${response.status} ${await response.text()}`)
  return Buffer.from(await response.arrayBuffer())
}
