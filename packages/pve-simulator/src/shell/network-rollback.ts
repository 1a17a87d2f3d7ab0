import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { rollBackNetwork } from '../handlers/node-network.ts'
import { renderInterfacesFile, liveInterfaces } from '../world/interfaces.ts'
import type { Node } from '../world/node.ts'
import type { World } from '../world/world.ts'

const interfacesFile = 'etc/network/interfaces'
const folder = 'var/lib/steward-network'
const about = `${folder}/waiting/about`

/**
 * Simulates the timer that rolls back an unconfirmed network change on a node. The dispatcher keeps its state in files;
 * the world provides the timer and the reload.
 */
export class NetworkRollbackFiles {
  readonly #root: string
  /**
   * The world's interfaces as last written to the file. Whatever a command adds to the file stays until they change.
   */
  #written = ''

  constructor(root: string) {
    this.#root = root
  }

  /** Writes the network files. Call it before a command. */
  fill(node: Node): void {
    const rows = liveInterfaces(node).filter(({ priority }) => priority !== undefined)
    const text = `${renderInterfacesFile(rows, node.networkByPve).join('\n')}\n`
    if (text !== this.#written) this.#write(interfacesFile, text)
    this.#written = text
    const held = node.heldNetwork
    if (held?.state !== 'returned' || !existsSync(this.#at(about))) return
    rmSync(this.#at(`${folder}/waiting`), { recursive: true })
    this.#write(`${folder}/last`, `returned ${held.digest} 0\n`)
  }

  /** Reads the files back after a command, which may have started or stopped the timer. */
  takeOver(world: World, node: Node): void {
    const held = node.heldNetwork
    if (!existsSync(this.#at(about))) {
      if (held?.state === 'waiting') node.heldNetwork = undefined
      return
    }
    const id = readFileSync(this.#at(about), 'utf8').trim()
    // The timer may have fired during the command, without the command noticing.
    if (held?.id === id) return
    const [digest = '', , seconds] = id.split(' ')
    node.heldNetwork = { id, digest, before: [...liveInterfaces(node)], byPve: node.networkByPve, state: 'waiting' }
    startTimer(world, node, Number(seconds))
  }

  #at(path: string): string {
    return join(this.#root, path)
  }

  #write(path: string, text: string): void {
    mkdirSync(dirname(this.#at(path)), { recursive: true })
    writeFileSync(this.#at(path), text)
  }
}

/** Starts the rollback timer, which restarts at each boot. */
function startTimer(world: World, node: Node, seconds: number): void {
  const { heldNetwork: held, bootedAt } = node
  world.scheduler.after(seconds, () => {
    if (node.heldNetwork !== held) return
    if (node.power === 'on' && node.bootedAt === bootedAt) rollBackNetwork(world, node)
    else startTimer(world, node, seconds)
  })
}
