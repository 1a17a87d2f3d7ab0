import type { Guest } from '../world/guest.ts'
import type { World } from '../world/world.ts'
import { accessReport, attachmentSections, sharesSection } from './attachments.ts'
import { runApplicationVerb } from './docker/verbs.ts'
import { inspectionReport } from './inspection.ts'
import { startInstallation } from './install.ts'
import { countReport, healthReport, stateReport } from './reports.ts'

const framed = (verb: string, report: string) => ({ status: 0, output: `@steward ${verb}\n${report}@end\n` })

/** Answers a command in a guest as Steward's update script does; undefined if it is another command. */
export function runUpdateScript(
  world: World,
  guest: Guest,
  command: readonly string[],
): { status: number; output: string } | undefined {
  if (command.slice(0, 3).join(' ') !== '/bin/sh -s --') return undefined
  const args = command.slice(3).join(' ')
  const application = runApplicationVerb(world, guest, command.slice(3))
  if (application) return framed(...application)
  if (args === 'count') return framed('count', countReport(guest))
  if (/^inspect(?: [A-Za-z0-9][A-Za-z0-9.-]*:\d+)?$/.test(args))
    return framed('inspect', inspectionReport(world, guest, command[4]))
  if (args === 'attachments') return framed('attachments', attachmentSections(world, guest))
  if (args === 'shares') return framed('shares', sharesSection(guest))
  if (/^access \d+ \/./.test(args))
    return framed('access', accessReport(world, guest, Number(command[4]), command[5] ?? ''))
  if (args === 'health') return framed('health', healthReport(world, guest))
  if (!/^(?:state [0-9a-f]{16}|start [0-9a-f]{16} [0-9a-f]{64})$/.test(args))
    return {
      status: 2,
      output:
        'Usage: count | health | inspect [HOST:PORT] | attachments | access UID PATH | start ID DIGEST | state ID\n',
    }
  const [, id = '', digest] = command.slice(3)
  if (digest !== undefined) startInstallation(world, guest, id, digest)
  return framed('state', stateReport(guest, id))
}
