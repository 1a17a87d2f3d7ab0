import type { Guest } from '../../world/guest.ts'
import type { World } from '../../world/world.ts'
import { containersOf, startService } from './containers.ts'
import { startJob } from './jobs.ts'
import { jobReport, listingReport, projectReport } from './reports.ts'
import { actions } from './state.ts'

/** The update script's verbs for applications. Returns the frame's name and the report; undefined for other words. */
export function runApplicationVerb(world: World, guest: Guest, words: readonly string[]): [string, string] | undefined {
  const [verb, first = '', second = ''] = words
  const action = actions.find((name) => name === words.at(-1))
  const isJob = action !== undefined && /^[0-9a-f]{16}$/.test(first)
  switch (`${verb}/${words.length - 1}`) {
    case 'apps/0':
    case 'apps-count/0':
      return ['apps', listingReport(world, guest, verb === 'apps-count')]
    case 'app/1':
      return ['app', projectReport(world, guest, first)]
    case 'app-restart/2':
      for (const { project, service } of containersOf(world, guest))
        if (project?.name === first && service.name === second)
          startService(world, guest, project, service, service.runs)
      return ['app', projectReport(world, guest, first)]
    case 'app-start/3':
    case 'app-state/2':
      if (!isJob) return undefined
      if (verb === 'app-start') startJob(world, guest, { id: first, project: second, action })
      return ['app-state', jobReport(guest, first, action)]
    default:
      return undefined
  }
}
