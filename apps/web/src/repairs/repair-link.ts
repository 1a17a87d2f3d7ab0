import { type Repair, uncheckedRequest } from '@steward/contracts'
import type { LinkOptions } from '@tanstack/react-router'
import { paths } from '../routes/index.ts'
import { toPlanSearch } from '../runs/index.ts'

export function repairLinkOf(repair: Repair, cluster: string): LinkOptions {
  if (repair.kind === 'plan') return paths.planRun(cluster, toPlanSearch(uncheckedRequest(repair)))
  if (repair.kind === 'form') {
    const { vmid, ...given } = repair.given
    const hasValues = Object.keys(given).length > 0
    return paths.askRun(cluster, { runbook: repair.runbook, ...(vmid && { vmid }), ...(hasValues && { given }) })
  }
  const { pathname, searchParams } = new URL(repair.path, `http://localhost/c/${cluster}/`)
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- a test matches the server's addresses to the routes
  return { to: pathname, search: Object.fromEntries(searchParams) } as LinkOptions
}
