import { applyOptionsToEnv, type ServerOptions } from './usage.ts'

export async function serve(options: ServerOptions): Promise<void> {
  applyOptionsToEnv(options, process.env)
  await import('@steward/bff/main')
}
