import type { AuditLine, AuditRow } from '@steward/contracts'
import type { FastifyRequest } from 'fastify'
import { maskGuestSecrets } from '@steward/pve-format'
import { maskUrlQueries } from '../../changes/runs/url-queries.ts'
import { withoutGuestReport } from '../../data/store/migrations/remove-guest-logs.ts'
import { auditPageSize, runIdOfAuditRow, type AuditLog } from '../../data/store/tables/audit.ts'
import type { RunStore } from '../../data/store/tables/runs.ts'
import type { ClusterRegistry } from '../../clusters/registry.ts'
import { canSeeRun, isAdminOfAllGuests } from '../../users/access/actor.ts'
import type { RequestAuth } from './auth.ts'
import type { Handlers } from './register-handlers.ts'
import { userIn } from './wide-access.ts'

type Deps = {
  requestAuth: RequestAuth
  registry: ClusterRegistry
  audit: AuditLog
  runs: Pick<RunStore, 'titles' | 'find'>
}

/** The chain of hashes keeps the rows of earlier releases from being cleaned. */
function withoutGuestLogs(row: AuditRow): AuditRow {
  const calls = row.calls.map((call) => ({ ...call, result: withoutGuestReport(call.result) }))
  return calls.some(({ result }, at) => result !== row.calls[at]?.result) ? { ...row, calls } : row
}

export function auditHandlers({
  requestAuth,
  registry,
  audit,
  runs,
}: Deps): Pick<Handlers, 'listAudit' | 'checkAudit'> {
  /** Any row can name a guest, so users who do not see all only get their own rows and those of visible runs. */
  function rowFilter(request: FastifyRequest, text = ''): (row: AuditRow) => Promise<AuditRow | null> {
    const viewers = registry
      .all()
      .filter(({ record }) => record.reading !== null)
      .map((cluster) => ({ cluster, user: userIn(requestAuth, request, cluster) }))
      .map((viewer) => ({ ...viewer, seesAll: isAdminOfAllGuests(viewer) }))
    return async (row) => {
      const viewer = viewers.find(({ cluster }) => cluster.record.id === row.cluster)
      if (row.user === (viewer ?? viewers[0])?.user) return row
      const masked = maskUrlQueries(maskGuestSecrets(withoutGuestLogs(row)), row)
      // A search must not reveal what is masked.
      if (masked !== row && !JSON.stringify(masked).toLowerCase().includes(text.trim().toLowerCase())) return null
      if (!viewer) return viewers.every(({ seesAll }) => seesAll) ? masked : null
      if (viewer.seesAll) return masked
      const { cluster, user } = viewer
      const id = runIdOfAuditRow(row)
      const run = id === null ? null : await runs.find(cluster.record.id, id)
      const clusterView = user === '' ? null : cluster.clusterView(user)
      return run && clusterView && canSeeRun({ cluster, user, clusterView }, run) ? masked : null
    }
  }

  return {
    async listAudit({ query }, { request }): Promise<AuditLine[]> {
      requestAuth.requireSettings(request, null)
      const filter = rowFilter(request, query.text)
      const rows: AuditRow[] = []
      // Clients take a short page for the last one.
      for (let { before } = query; rows.length < auditPageSize;) {
        const page = await audit.list(before, query.text)
        rows.push(...(await Promise.all(page.map(filter))).flatMap((row) => row ?? []))
        if (page.length < auditPageSize) break
        before = page.at(-1)?.seq
      }
      const titles = await runs.titles(rows.flatMap((row) => runIdOfAuditRow(row) ?? []))
      return rows.slice(0, auditPageSize).map((row) => {
        const id = runIdOfAuditRow(row)
        const title = id === null ? undefined : titles.get(id)
        return id === null || !title ? row : { ...row, run: { id, title } }
      })
    },
    checkAudit(_args, { request }) {
      requestAuth.requireSettings(request, null)
      return audit.check()
    },
  }
}
