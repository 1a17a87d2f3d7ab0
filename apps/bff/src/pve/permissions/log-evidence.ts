import type { FindingRow, LogSource } from '@steward/contracts'
import { parseUpid } from '@steward/pve-format'

type Viewer = { user: string | null; may: (path: string, privilege: string) => boolean }

/** pve-manager: PVE/API2/Tasks.pm (read_task_log) and PVE/API2/Nodes.pm (journal). */
function mayRead(source: LogSource, { user, may }: Viewer): boolean {
  const path = `/nodes/${source.node}`
  return source.kind === 'journal'
    ? may(path, 'Sys.Syslog')
    : may(path, 'Sys.Audit') || parseUpid(source.upid)?.user === user
}

/** A user to whom PVE would not show the log gets the cause's fixed texts, and nothing that was taken from the log. */
export function withoutForbiddenEvidence(row: FindingRow, viewer: Viewer): FindingRow {
  const { explanation } = row
  if (!explanation?.source || mayRead(explanation.source, viewer)) return row
  const cause = explanation.cause && { ...explanation.cause, detail: null, commands: [] }
  return {
    ...row,
    explanation: { cause, lines: [], source: null, isLogHidden: true, ruledOut: [] },
    // A guest's repairs are built from its settings, but those of a node may name a device from its journal.
    repairs: (row.repairs ?? [])
      .filter((repair) => explanation.source?.kind === 'task' || row.subject.kind === 'guest' || repair.kind === 'page')
      .filter((repair) => repair.kind !== 'page' || !/^activity\/|\/log(?:\?|$)/.test(repair.path)),
  }
}
