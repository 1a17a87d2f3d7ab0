import { routes, type RouteName } from '@steward/contracts'
import type { FastifyInstance } from 'fastify'
import type { DiskMonitor } from '../../data/own-data/disk-monitor.ts'
import { diskFullError } from '../../data/store/file-errors.ts'

/** Routes that work on a full disk, because they only read or their records can be written later. */
const allowed: readonly RouteName[] = [
  'signIn',
  'answerSecondFactor',
  'startOpenId',
  'finishOpenId',
  'useTerminalCode',
  'signOut',
  'endSession',
  'signOutEverywhere',
  'askNodeAgain',
  'planRun',
  'exportRun',
  'cancelUpload',
  'openBoard',
  'previewBoard',
  'makeBackup',
]

/**
 * Refuses writes while the disk is full. Otherwise Steward could change something in PVE and then fail to record it.
 */
export function installFullDiskGuard(app: FastifyInstance, disk: DiskMonitor, dataDir: string): void {
  const writes = new Set(
    Object.values(routes).flatMap(({ method, path }) => (method === 'GET' ? [] : `${method} ${path}`)),
  )
  for (const name of allowed) writes.delete(`${routes[name].method} ${routes[name].path}`)
  app.addHook('onRequest', async ({ method, routeOptions }) => {
    if (writes.has(`${method} ${routeOptions.url}`) && disk.isFull()) throw diskFullError(dataDir)
  })
}
