import { applyOptions, type ServerOptions } from './usage.ts'

export async function serve(options: ServerOptions): Promise<void> {
  applyOptions(options, process.env)
  await import('@steward/bff/main')
}
