import type { QuorumStatus } from '@steward/contracts'
import type { NodeFrame, MembershipSegment } from './shape.ts'

/**
 * The line below the frames shows the membership: unbroken between nodes that see each other, with a gap at a split, and
 * broken below a node that is gone.
 */
export function layOutMembershipLine(
  frames: readonly NodeFrame[],
  quorum: QuorumStatus,
  { gap, width }: { gap: number; width: number },
): MembershipSegment[] {
  return frames.map((frame, index) => {
    const base = frame.y + frame.height
    const gone = isNodeUnreachable(frame)
    const joins = (other: NodeFrame | undefined) =>
      other !== undefined &&
      other.y + other.height === base &&
      !gone &&
      !isNodeUnreachable(other) &&
      sideOf(quorum, frame.node.name) === sideOf(quorum, other.node.name)
    const before = joins(frames[index - 1]) ? gap / 2 : 2
    const after = joins(frames[index + 1]) ? gap / 2 : 2
    return {
      from: Math.max(0, frame.x - before),
      to: Math.min(width, frame.x + frame.width + after),
      y: base,
      gone,
    }
  })
}

/** Unreachable for the cluster and for Steward. A node that only the other nodes do not see is drawn after a gap. */
export const isNodeUnreachable = ({ node }: NodeFrame): boolean => node.ghost || node.state === 'offline'

/** Nodes with the same list of who is online are on the same side. */
function sideOf({ views }: QuorumStatus, node: string): string {
  const own = views.find((view) => view.node === node && view.online !== null)
  const seenBy = own ?? views.find((view) => view.online?.includes(node))
  return seenBy?.online?.join(' ') ?? ''
}
