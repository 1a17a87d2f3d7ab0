import { spawn, type ChildProcess, type SpawnOptions } from 'node:child_process'
import { pathToFileURL } from 'node:url'
import { programPaths } from '../programs.ts'

/** How long a child gets to exit before it is killed. A busy process does not react to signals. */
const graceMs = 5_000

export type ChildProcessGroup = {
  start(command: string, args: readonly string[], options: SpawnOptions): ChildProcess
  /** Stops all children and then exits. A second call kills them immediately. */
  stop(code: number): void
}

/** Node arguments that make a script exit with its parent process, even if the parent is killed. */
export const exitWithParentArgs = ['--import', pathToFileURL(programPaths.endWithParent).href]

/** Manages the child processes of one command. When one exits, all are stopped. */
export function createChildProcessGroup(atEnd: () => void = () => {}): ChildProcessGroup {
  const running = new Set<ChildProcess>()
  let code: number | null = null

  const endAll = (signal: NodeJS.Signals) => {
    for (const child of running) child.kill(signal)
  }
  function finish() {
    if (code === null || running.size > 0) return
    atEnd()
    process.exit(code)
  }
  function stop(ending: number) {
    const isFirst = code === null
    code ??= ending
    endAll(isFirst ? 'SIGTERM' : 'SIGKILL')
    if (isFirst) setTimeout(endAll, graceMs, 'SIGKILL')
    finish()
  }
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => stop(0))

  return {
    stop,
    start(command, args, options) {
      const child = spawn(command, args, options)
      running.add(child)
      child.on('exit', (ended) => {
        running.delete(child)
        if (code === null) stop(ended ?? 1)
        else finish()
      })
      return child
    },
  }
}
