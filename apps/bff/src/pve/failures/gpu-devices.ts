import type { TaskRow } from '@steward/contracts'
import { readPathExistence } from '@steward/runbooks'
import type { RoundContext } from '../readers/scheduler/round.ts'

const gpuCandidates: readonly string[] = [0, 1, 2, 3].flatMap((at) => [
  `/dev/dri/card${at}`,
  `/dev/dri/renderD${128 + at}`,
])

const bootSec = 60
const maxLines = 5000
/** A PCI address excludes the firmware's framebuffer, whose device goes away when the real driver loads. */
const initialized =
  /^\w{3} [ \d]\d [\d:]{8} \S+ kernel: \[drm\] Initialized \w+ [\d. ]+ for [\da-f]{4}:[\da-f]{2}:[\da-f]{2}\.\d on minor (\d{1,2})$/

/** The card devices that the kernel has announced since the last boot in these lines. */
export const parseGpuDevices = (journal: readonly string[]): string[] => [
  ...new Set(
    journal
      .slice(journal.findLastIndex((line) => /^-- (?:Reboot|Boot \w+) --$/.test(line)) + 1)
      .flatMap((line) => initialized.exec(line)?.[1] ?? [])
      .map((minor) => `/dev/dri/card${minor}`),
  ),
]

const cache = new WeakMap<RoundContext['gathered'], Map<string, { bootedAt: number; devices: string[] }>>()

/** Reads the first minute of a node's journal, once per boot. Undefined if it cannot be read. */
async function readFromJournal(node: string, context: RoundContext): Promise<string[] | undefined> {
  const { api, signal, gathered, clusterState, nowSec } = context
  const bootedAt = clusterState.nodes.get(node)?.startedAt ?? null
  if (bootedAt === null) return undefined
  const held = cache.get(gathered)?.get(node)
  if (held?.bootedAt === bootedAt) return held.devices
  const window = { node, until: bootedAt + bootSec, lastentries: maxLines }
  const reply = await api.call('nodeJournal', window, { signal }).catch(() => null)
  if (!reply) return undefined
  const devices = parseGpuDevices(reply.data)
  if (nowSec() > window.until) cache.set(gathered, new Map(cache.get(gathered)).set(node, { bootedAt, devices }))
  return devices
}

/** The GPUs of a node on which a start has missed one: over SSH, or else from the journal. */
export async function readGpuDevices({ node, exit }: TaskRow, context: RoundContext): Promise<string[] | undefined> {
  if (!exit?.includes('/dev/dri/')) return undefined
  const shell = context.failureSources?.shell(node)
  const paths = shell ? await readPathExistence({}, gpuCandidates, shell) : {}
  return gpuCandidates.every((path) => path in paths)
    ? gpuCandidates.filter((path) => paths[path])
    : readFromJournal(node, context)
}
