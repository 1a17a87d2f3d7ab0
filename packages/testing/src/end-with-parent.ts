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
  // Test runners end in different ways after Ctrl-C. Their children must end in any case.
  process.on('SIGINT', endAll)
  for (const signal of ['SIGTERM', 'SIGHUP'] as const)
    process.once(signal, () => {
      endAll()
      process.exit(1)
    })
}

/** Ends a child process even if the tests are interrupted. */
export function endWithUs(child: ChildProcess): void {
  listen()
  children.add(child)
  child.once('exit', () => children.delete(child))
}
