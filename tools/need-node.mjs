// This file is plain JavaScript, because it must run on a Node that is too old for the rest.
const major = Number(process.versions.node.split('.')[0])
if (major < 26) {
  console.error(
    `Steward needs Node 26 or newer here, and this is Node ${process.versions.node}. Install it from https://nodejs.org and try again.`,
  )
  process.exit(1)
}
