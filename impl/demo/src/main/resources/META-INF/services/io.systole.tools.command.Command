io.systole.demo.DemoCommand
