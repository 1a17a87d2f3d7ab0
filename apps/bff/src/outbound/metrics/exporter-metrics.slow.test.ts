import { test } from 'vitest'
import { openWorld } from '../../changes/runs/testing/world.ts'
import { eventually } from '../../testing/steward.ts'

test("exports metrics of the cluster's services, and a storage that cannot be reached is down", async () => {
  const world = await openWorld('worn', 50)
  const read = async () =>
    (
      await world.steward.app.inject({
        url: '/api/clusters/cluster/metrics',
        headers: { cookie: world.root.cookie() },
      })
    ).body
  const has = (pattern: RegExp) =>
    eventually(async () => {
      world.steward.clock.jump(1)
      return pattern.test(await read())
    }, String(pattern))
  await has(/^pve_up\{id="cluster\/worn"\} 1$/m)
  await has(/^pve_cluster_info\{id="cluster\/worn",nodes="\d",quorate="1",version="9"\} 1$/m)
  await has(/^pve_qdevice_info\{id="cluster\/worn",model="Net",/m)
  await has(/^pve_ha_state\{id="node\/yew",state="online"\} 1$/m)
  await has(/^pve_onboot_status\{id="qemu\/\d+",node="\w+",type="qemu"\} [01]$/m)
  await has(/^pve_not_backed_up_total\{id="cluster\/worn"\} \d+$/m)
  await has(
    /^pve_replication_info\{id="\d+-0",type="local",source="node\/yew",target="node\/\w+",guest="\w+\/\d+"\} 1$/m,
  )
  await has(/^pve_replication_last_sync_timestamp_seconds\{id="\d+-0"\} \d+$/m)
  await has(/^pve_subscription_status\{id="node\/yew",status="\w+"\} 1$/m)

  await world.simulator.event('node-power-off', { node: 'yew' })
  await has(/^pve_up\{id="storage\/yew\/local"\} 0$/m)
  await world.end()
})
