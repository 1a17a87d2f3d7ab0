<?xml version="1.0"?>
<Container version="2">
  <Name>steward</Name>
  <Repository>steward:0.23.0</Repository>
  <Registry/>
  <Network>bridge</Network>
  <MyIP/>
  <Shell>sh</Shell>
  <Privileged>false</Privileged>
  <Support/>
  <Project/>
  <Overview>Looks after Proxmox VE clusters: shows problems with their cause, and fixes them safely. The code for the first start is in the log of the container.</Overview>
  <Category>Tools: Network:Management</Category>
  <WebUI>https://[IP]:[PORT:8088]/</WebUI>
  <TemplateURL/>
  <Icon/>
  <ExtraParams>--user 99:100 --read-only --tmpfs /tmp --cap-drop ALL --security-opt no-new-privileges --memory 512m</ExtraParams>
  <PostArgs/>
  <CPUset/>
  <Requires/>
  <Config Name="Port" Target="8088" Default="8088" Mode="tcp" Description="Port of the web page" Type="Port" Display="always" Required="true" Mask="false">8088</Config>
  <Config Name="Data" Target="/data" Default="/mnt/user/appdata/steward" Mode="rw" Description="Database and keys" Type="Path" Display="always" Required="true" Mask="false">/mnt/user/appdata/steward</Config>
</Container>
