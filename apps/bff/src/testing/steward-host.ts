import { serve } from '../serve.ts'

/**
 * Runs Steward for several browser tests in one process, because loading it takes longer than most tests. On a message
 * with settings it starts and answers with its address and set-up code; on an empty one it stops.
 */
let close: (() => Promise<void>) | null = null

process.on('message', (env: Record<string, string>) => {
  // An error ends the process, and the test with it.
  void answer(env)
})

async function answer(env: Record<string, string>) {
  await close?.()
  close = null
  if (Object.keys(env).length === 0) return void process.send?.({})
  const served = await serve(env)
  close = () => served.steward.close()
  process.send?.({ url: served.url, setupCode: served.steward.door.code() })
}
