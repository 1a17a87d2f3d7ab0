// Runs the bundled command in a clone. The data is kept inside the clone, so that both can be deleted together.
process.env.STEWARD_DATA_DIR ||= 'data'
await import('../steward.mjs')
