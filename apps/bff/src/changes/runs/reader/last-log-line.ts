import { PveError, type PveApi } from '@steward/pve-client'
import type { PveService } from '@steward/runbooks'
import type { ShellReads } from './shell-reads.ts'

const troubled = /error|fail|fatal|parse|cannot|unable|refused/i
const entries = 500

const processOf = (service: PveService): string => (service === 'pve-cluster' ? 'pmxcfs' : service)

type RequestOptions = { api: PveApi; shell: ShellReads; node: string; service: PveService }

/**
 * Reads the service's last log entries over SSH, which also works without the node's API, or else from the journal in
 * the API.
 */
export async function readLastLogLine({ api, shell, node, service }: RequestOptions): Promise<string | null> {
  const printed = await shell({ name: 'service-log', service }, node)
  const lines = printed?.status === 0 ? printed.output.split('\n') : await readJournal(api, { node, service })
  const prefix = `${processOf(service)}[`
  const said = lines.filter((line) => line.includes(prefix))
  const line = said.findLast((other) => troubled.test(other)) ?? said.at(-1) ?? null
  return line && line.slice(line.indexOf(prefix)).replace(/^\S+\]: /, '')
}

async function readJournal(
  api: PveApi,
  { node, service }: Pick<RequestOptions, 'node' | 'service'>,
): Promise<string[]> {
  try {
    const { data } = await api.call('nodeJournal', { node, lastentries: entries })
    return data.filter((line) => line.includes(processOf(service)))
  } catch (error) {
    // The entries are only a hint, so a run does not wait for them.
    if (error instanceof PveError && error.kind !== 'unauthorized') return []
    throw error
  }
}
