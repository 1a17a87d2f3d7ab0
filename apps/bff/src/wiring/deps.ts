import type { FastifyBaseLogger } from 'fastify'
import type { Runs } from './run-services.ts'
import type { Config } from '../config.ts'
import type { Database } from '../data/store/database.ts'
import type { SecretCipher } from '../data/store/secret-cipher.ts'
import type { Demo } from '../demo/demo.ts'
import type { ServerCertificate } from '../http/certificate/service.ts'
import type { WebFiles } from '../http/plugins/web-files.ts'
import type { Restart } from '../http/routes/setup-backup.ts'
import type { Cluster } from '../clusters/cluster.ts'
import type { ClusterRegistry } from '../clusters/registry.ts'
import type { Clock } from '../runtime/clock.ts'
import type { AccessChanges } from '../users/access/access-changes.ts'
import type { BoardTokens } from '../boards/tokens.ts'

export type AppDeps = {
  config: Config
  clock: Clock
  log: FastifyBaseLogger
  database: Database
  seal: SecretCipher
  /** null: this server does not use TLS itself. */
  certificate: ServerCertificate | null
  /** The built web app; null: only the API is served. */
  web: WebFiles | null
  /** Identifies this build to browsers that stay open during an upgrade. */
  build: string
  /** While this is false, only the lists are read, and the initial scan waits. Tests of runs seldom need it. */
  mayScan?: () => boolean
  restart?: Restart
  /** The first read-only code, which the browser that has restored a backup already knows. */
  firstAccessCode?: string | undefined
}

/**
 * Some services depend on each other, such as sessions and runs. The one that is created first gets the other through
 * these functions, and may not call them while it is being created.
 */
export type Later = {
  runs: () => Runs
  registry: () => ClusterRegistry
  /** Safe to call at any time: the first clusters begin to read before the registry exists, and it is empty until then. */
  clusters: () => readonly Cluster[]
  boardTokens: () => BoardTokens
  accessChanges: () => AccessChanges
  demo: () => Demo | null
}
