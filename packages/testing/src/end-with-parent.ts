import type { ChildProcess } from 'node:child_process'

const children = new Set<ChildProcess>()

const endAll = () => {
  for (const child of children) child.kill('SIGTERM')
}

let listens = false
function listen() {
  if (listens) return
  listens = true
  process.on('exit', endAll)
  // Test runners exit in different ways after Ctrl-C, but their children must always be stopped.
  process.on('SIGINT', endAll)
  for (const signal of ['SIGTERM', 'SIGHUP'] as const)
    process.once(signal, () => {
      endAll()
      process.exit(1)
    })
}

/** Makes sure that a child process is stopped, even if the tests are interrupted. */
export function killChildOnExit(child: ChildProcess): void {
  listen()
  children.add(child)
  child.once('exit', () => children.delete(child))
}
